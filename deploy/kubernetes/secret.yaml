# A template for a Secret that you manage yourself. A node refuses to start until you replace both values.
# deploy/kustomization.yaml generates the Secret instead.
# Each key is a setting name with the colons replaced by two underscores (__).
apiVersion: v1
kind: Secret
metadata:
  name: dynamokv
  labels:
    app.kubernetes.io/name: dynamokv
type: Opaque
stringData:
  # At least 16 characters, shared by all nodes. Generate it with: head -c 32 /dev/urandom | base64
  DynamoKv__Security__ClusterSecret: replace-me
  # The SHA-256 hash of the access token. Compute it with: printf %s "$TOKEN" | sha256sum
  DynamoKv__Security__Tokens__0__Sha256: replace-me
  # To encrypt traffic between nodes, add a TLS certificate and key in PEM format. "dynamokv secrets" generates both.
  # DynamoKv__Security__NodeCertificate: |
  #   -----BEGIN CERTIFICATE-----
  # DynamoKv__Security__NodeKey: |
  #   -----BEGIN PRIVATE KEY-----
