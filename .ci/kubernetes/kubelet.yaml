# The kubelet of the test cluster. CoreDNS runs in the guest too, at the address of the pods' bridge.
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: { anonymous: { enabled: true }, webhook: { enabled: false } }
authorization: { mode: AlwaysAllow }
clusterDNS: [10.244.0.1]
clusterDomain: cluster.local
resolvConf: ""
imageGCHighThresholdPercent: 100
