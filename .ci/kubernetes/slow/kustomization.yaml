# An overlay for one emulated CPU: small resource requests, and probes that run less often and may take longer.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: { kind: StatefulSet }
    patch: |
      - { op: add, path: /spec/template/spec/containers/0/resources/requests/cpu, value: 50m }
      - { op: add, path: /spec/template/spec/containers/0/startupProbe/timeoutSeconds, value: 10 }
      - { op: add, path: /spec/template/spec/containers/0/livenessProbe/periodSeconds, value: 60 }
      - { op: add, path: /spec/template/spec/containers/0/readinessProbe/timeoutSeconds, value: 10 }
  - target: { kind: Job }
    patch: |
      - { op: add, path: /spec/template/spec/containers/0/resources/requests, value: { cpu: 50m, memory: 256Mi } }
