stacks:
  data: {template: data.yaml}
  api: {template: api.yaml}
moved:
  - api:Carts=data:Carts
