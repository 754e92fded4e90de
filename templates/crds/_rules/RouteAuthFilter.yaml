consul:
  - {at: jwt, needs: enterprise}
