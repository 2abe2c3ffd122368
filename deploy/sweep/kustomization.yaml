# A sweep on Kubernetes. It needs no DynamoKv cluster. See docs/operate/kubernetes.md#run-a-sweep.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - jobs.yaml
  - results.yaml
images:
  - { name: dynamokv, newName: dynamokv, newTag: latest }
configMapGenerator:
  - name: dynamokv-sweep
    files: [sweep.yaml=scenario.yaml]
    literals: [parts=4] # The number of pods that share the runs.
replacements:
  - source: { kind: ConfigMap, name: dynamokv-sweep, fieldPath: data.parts }
    targets:
      - select: { kind: Job, name: dynamokv-sweep }
        fieldPaths: [spec.completions, spec.parallelism]
      - select: { kind: Job }
        fieldPaths: ["spec.template.spec.containers.0.env.[name=PARTS].value"]
