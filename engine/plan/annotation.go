package plan

import "strconv"

// Source is a place in a template.
type Source struct {
	File string `json:"file"` // relative to the folder of the plan's template
	Line int    `json:"line"`
	// BeforeBuild is set if the place is in the template that sam build has read. File is then relative to its folder.
	BeforeBuild bool `json:"beforeBuild,omitempty"`
}

// String returns "app.yaml:12", or "" for the zero Source.
func (s Source) String() string {
	if s.Line == 0 {
		return ""
	}
	return s.File + ":" + strconv.Itoa(s.Line)
}

// Gap describes a Ref or attribute of another resource that an item needs and that is not known yet. It is only for
// display.
type Gap struct {
	Name string `json:"name,omitempty"` // the other resource's display name, if it differs from the logical ID
	New  bool   `json:"new,omitempty"`  // the value will come from a new physical resource
	Was  string `json:"was,omitempty"`  // the value at the item's last deploy, unless it is secret or not recorded
}
