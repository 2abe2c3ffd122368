# Nodes communicate on port 9080, which they discover through port 8080. Client pods need the label dynamokv-client: "true".
# If a client runs in another namespace, that namespace needs the label too.
# Access tokens and the cluster secret protect the cluster even without this policy.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: dynamokv
  labels:
    app.kubernetes.io/name: dynamokv
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: dynamokv
  policyTypes: ["Ingress"]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: dynamokv
      ports:
        - port: 8080
        - port: 9080
    - from:
        - podSelector:
            matchLabels:
              dynamokv-client: "true"
        - namespaceSelector:
            matchLabels:
              dynamokv-client: "true"
          podSelector:
            matchLabels:
              dynamokv-client: "true"
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              app.kubernetes.io/name: prometheus
      ports:
        - port: 8080
