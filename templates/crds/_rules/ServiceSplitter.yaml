webhook:
  - {required: [splits]}
  - {at: splits, check: split-weights}
  - {at: "splits[]", if: weight, then: weight, min: 0.01, max: 100}
  - {at: "splits[]", use: Tenancy}
consul:
  - {at: splits, check: split-destinations}
  - {at: splits, check: split-rounding}
