# opens: The scenario fails, as finalization halted. Finalization halted at faulty count 2 and above
# shows: No run had an incorrect seal
# never: incorrect result
format: 2
scenarios:
  - name: faulty-executors
    question: What happens if one, two or three of five execution nodes compute incorrect results?
    profile: mainnet-2026
    seeds: [1]
    nodes: { consensus: 4, collection: 2, execution: 5, verification: 3, access: 1 }
    duration: 3m
    pipeline: { behaviours: [ { name: faulty, of: { role: execution, count: 1 }, sensitivity: 0.05 } ] }
    sweep: { pipeline.behaviours.faulty.of.count: [1, 2, 3] }
