# opens: hcu still has limitations 1 \(nothing stops an outdated node of some role\), 2 \(operators must act
# shows: details orderings:1: present
# shows: details orderings:3: absent
format: 2
scenarios:
  - name: s
    question: What happens?
    profile: mainnet-2026
    seeds: [1]
    upgrade-study: { strategies: [hcu], orderings: all }
