stacks:
  data: {template: data.yaml}
  api: {template: api.yaml}
