apiVersion: v1
kind: List
items:
  - { apiVersion: v1, kind: Namespace, metadata: { name: shop, uid: shop } }
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: { name: web, namespace: shop, uid: ingress }
    spec:
      rules:
        - host: shop.example.com
          http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: web, port: { number: 80 } } } }] }
  - apiVersion: v1
    kind: Service
    metadata: { name: web, namespace: shop, uid: service }
    spec: { selector: { app: web }, ports: [{ port: 80 }] }
  - apiVersion: v1
    kind: Pod
    metadata: { name: web, namespace: shop, uid: pod, labels: { app: web } }
    spec: { nodeName: node-1, containers: [{ name: web, image: web }] }
    status: { phase: Running, conditions: [{ type: Ready, status: "True" }] }
