# opens: No clear harm came from faults
# shows: No run had a stall
# shows: median-latency: (9\.\d|10) s; 
# never: stalled
format: 2
scenarios:
- name: two-executors-die
  question: Does sealing survive the loss of the nodes that executed a block first?
  profile: mainnet-2026
  nodes: {consensus: 4, collection: 1, execution: 4, verification: 4, access: 1}
  faults:
  - slow-node: {factor: 5}
    of: {group: slow, role: execution, count: 2}
    during: 0s..60s
  - crash:
      role: execution
      except: [slow]
    during: 60s..
  duration: 4m
  seeds: [1]
