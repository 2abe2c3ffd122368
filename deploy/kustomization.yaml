# The cluster on Kubernetes. See docs/operate/kubernetes.md.
# This file is here because kustomize reads only the files below it, which must include the secrets.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - kubernetes/services.yaml
  - kubernetes/statefulset.yaml
  - kubernetes/disruption-budget.yaml
  - kubernetes/network-policy.yaml
images:
  - { name: dynamokv, newName: dynamokv, newTag: latest }
# Decommission the pod with the highest number before you lower the count.
replicas:
  - { name: dynamokv, count: 3 }
# The files that "dynamokv secrets deploy/secrets" writes, except for the clients' ignore.token.
secretGenerator:
  - name: dynamokv
    options:
      disableNameSuffixHash: true
      labels: { app.kubernetes.io/name: dynamokv }
    files:
      - secrets/DynamoKv__Security__ClusterSecret
      - secrets/DynamoKv__Security__NodeCertificate
      - secrets/DynamoKv__Security__NodeKey
      - secrets/DynamoKv__Security__Tokens__0__Scopes
      - secrets/DynamoKv__Security__Tokens__0__Sha256
