package plan

import "reclaim/engine/model/value"

// SetOutput replaces the outputs of a resource that has been set.
func (k *Known) SetOutput(id string, output value.Map) {
	k.mu.Lock()
	defer k.mu.Unlock()
	e := k.m[id]
	e.output = output
	k.m[id] = e
}

// ForgetOutputs makes some outputs of a resource that has been set unknown again.
func (k *Known) ForgetOutputs(id string, names []string) {
	k.mu.Lock()
	defer k.mu.Unlock()
	e := k.m[id]
	e.output = e.output.Without(names...)
	k.m[id] = e
}
