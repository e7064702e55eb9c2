package recovery

import "reclaim/engine/model/names"

// Naming lets a finding or an orphan be shown by its name. Package app fills it in; without that, the logical ID is shown.
type Naming struct {
	Construct string       `json:"construct,omitempty"` // its path in a CDK app
	Names     *names.Table `json:"-"`                   // of its stack
}

// NamingOf returns the naming of one resource.
func NamingOf(table *names.Table, id string) Naming {
	return Naming{Construct: table.Construct(id), Names: table}
}

// Label returns the name of the finding's resource.
func (f *Finding) Label() string { return f.Names.Of(f.ID) }

// Label returns the name that the orphan had in its stack.
func (o *Orphan) Label() string { return o.Names.Of(o.ID) }
