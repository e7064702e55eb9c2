# The release of Name=two failed half way: data has both queues, api has the new one, and jobs still has the old one.
stacks:
  data: {template: data.yaml}
  api: {template: api.yaml}
  jobs: {template: jobs.yaml}
