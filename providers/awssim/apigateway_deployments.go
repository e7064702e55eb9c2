package awssim

import "time"

// Deployment is a copy of an API. A stage serves its deployment, not the current API.
type Deployment struct {
	Birth
	ID          string          `json:"deploymentId"`
	Auto        bool            `json:"autoDeployed"`
	Description string          `json:"description,omitempty"`
	Routes      []DeployedRoute `json:"routes"`
}

// DeployedRoute is a route with the integration it had.
type DeployedRoute struct {
	RouteKey    string       `json:"routeKey"`
	Integration *Integration `json:"integration,omitempty"`
}

func (d *Deployment) key() string { return d.ID }

const maxDeployments = 1000 // not published; it only stops a looping test from filling memory

var deployments = collection[*Deployment]{
	what:   "Deployment",
	member: "deploymentId",
	page:   childPage,
	most:   maxDeployments,
	in:     func(p *Api) *[]*Deployment { return &p.Deployments },
	show: func(d *Deployment) any {
		return struct {
			Auto        bool   `json:"autoDeployed"`
			CreatedAt   string `json:"createdDate"`
			ID          string `json:"deploymentId"`
			Status      string `json:"deploymentStatus"`
			Description string `json:"description,omitempty"`
		}{d.Auto, d.CreatedAt.UTC().Format(time.RFC3339), d.ID, "DEPLOYED", d.Description}
	},
}

func deploymentOperations() []operation {
	one := []string{"deploymentId"}
	return []operation{
		{"CreateDeployment", []string{"apiId"}, on((*Server).api, (*Server).createDeployment)},
		{"GetDeployment", one, deployments.readOne},
		{"GetDeployments", []string{"apiId"}, deployments.list},
		{"UpdateDeployment", one, (*Server).updateDeployment},
		{"DeleteDeployment", one, (*Server).deleteDeployment},
	}
}

const noRoutes = "Unable to deploy API because no routes exist in this API"

func (s *Server) createDeployment(c *call, p *Api) (any, *failure) {
	description := c.opt("description", text1024)
	if f := c.violations(); f != nil {
		return nil, f
	}
	var st *Stage
	if name := c.str("stageName"); name != "" {
		st = findChild(p.Stages, name)
		if st == nil {
			return nil, notFound("NotFoundException", "Invalid stage identifier specified")
		}
		if isTrue(st.AutoDeploy) {
			return nil, badRequest("Stage %s is deployed automatically", name)
		}
	}
	if len(p.Routes) == 0 {
		return nil, badRequest(noRoutes)
	}
	d := c.deployment(p)
	if description != nil {
		d.Description = *description
	}
	if f := deployments.add(p, d); f != nil {
		return nil, f
	}
	if st != nil {
		st.DeploymentID = d.ID
		st.UpdatedAt = c.now
	}
	return deployments.show(d), nil
}

// deployment copies the API.
func (c *call) deployment(p *Api) *Deployment {
	d := &Deployment{Birth: c.born(), ID: randomID(childIDAlphabet, deploymentIDLen), Routes: []DeployedRoute{}}
	for _, r := range p.Routes {
		deployed := DeployedRoute{RouteKey: r.RouteKey}
		if i := find(p.Integrations, func(i *Integration) bool { return r.Target == "integrations/"+i.ID }); i != nil {
			was := *i
			deployed.Integration = &was
		}
		d.Routes = append(d.Routes, deployed)
	}
	return d
}

func (s *Server) updateDeployment(c *call) (any, *failure) {
	_, d, f := deployments.get(s, c)
	if f != nil {
		return nil, f
	}
	description := c.opt("description", text1024)
	if f := c.violations(); f != nil {
		return nil, f
	}
	if description != nil {
		d.Description = *description
	}
	return deployments.show(d), nil
}

// deleteDeployment refuses while a stage serves it.
func (s *Server) deleteDeployment(c *call) (any, *failure) {
	p, d, f := deployments.get(s, c)
	if f != nil {
		return nil, f
	}
	if st := find(p.Stages, func(st *Stage) bool { return st.DeploymentID == d.ID }); st != nil {
		return nil, badRequest("Active stages pointing to this deployment must be moved or deleted")
	}
	deployments.remove(p, d)
	return nil, nil
}

// autoDeploy deploys a changed API to its AutoDeploy stages, and drops deployments that no stage serves.
func (s *Server) autoDeploy(c *call, p *Api) {
	for _, st := range p.Stages {
		if isTrue(st.AutoDeploy) {
			s.autoDeployStage(c, p, st)
		}
	}
	p.Deployments = filter(p.Deployments, func(d *Deployment) bool {
		return !d.Auto || find(p.Stages, func(st *Stage) bool { return st.DeploymentID == d.ID }) != nil
	})
}

func (s *Server) autoDeployStage(c *call, p *Api, st *Stage) {
	if !isTrue(st.AutoDeploy) {
		return
	}
	if len(p.Routes) == 0 {
		st.Deployed = "Deployment attempt failed: " + noRoutes
		return
	}
	d := c.deployment(p)
	d.Auto = true
	d.Description = "Automatic deployment triggered by changes to the Api configuration"
	p.Deployments = append(p.Deployments, d)
	st.DeploymentID = d.ID
	st.UpdatedAt = c.now
	st.Deployed = "Successfully deployed stage with deployment ID '" + d.ID + "'"
}
