# The one account of the test cluster, which is reachable only inside its guest.
apiVersion: v1
kind: Config
clusters: [{ name: guest, cluster: { server: "https://127.0.0.1:6443", insecure-skip-tls-verify: true } }]
users: [{ name: admin, user: { token: admin } }]
contexts: [{ name: guest, context: { cluster: guest, user: admin } }]
current-context: guest
