# With N = 3 and R = W = 2, only one node can be unavailable at a time.
# A node that is catching up counts as available, so run "dynamokv admin wait --stop PODS" before each drain.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: dynamokv
  labels:
    app.kubernetes.io/name: dynamokv
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: dynamokv
