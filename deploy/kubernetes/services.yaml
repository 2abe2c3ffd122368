# Nodes find each other through the headless Service dynamokv-nodes. Clients connect through the Service dynamokv.
apiVersion: v1
kind: Service
metadata:
  name: dynamokv-nodes
  labels:
    app.kubernetes.io/name: dynamokv
spec:
  clusterIP: None
  # Nodes must be able to reach each other before they are ready for clients.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: dynamokv
  ports:
    - name: http
      port: 8080
      targetPort: http
    - name: nodes
      port: 9080
      targetPort: nodes
---
apiVersion: v1
kind: Service
metadata:
  name: dynamokv
  labels:
    app.kubernetes.io/name: dynamokv
spec:
  # Each browser session keeps its state on a single node.
  sessionAffinity: ClientIP
  selector:
    app.kubernetes.io/name: dynamokv
  ports:
    - name: http
      port: 8080
      targetPort: http
