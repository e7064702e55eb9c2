package awssim

import (
	"fmt"
	"slices"
)

// applies reports whether a resource or an output has no condition, or a true one.
func (r *stackRun) applies(declared map[string]any) bool {
	return declared["Condition"] == nil || r.holds(fmt.Sprint(declared["Condition"]))
}

// choose is Fn::If. The other branch may refer to a resource that does not exist.
func (r *stackRun) choose(condition string, ifTrue, ifFalse any) any {
	if r.holds(condition) {
		return r.eval(ifTrue)
	}
	return r.eval(ifFalse)
}

// holds evaluates a condition of the template.
func (r *stackRun) holds(name string) bool {
	if slices.Contains(r.deciding, name) {
		r.fail("circular dependency between conditions: %s", name)
		return false
	}
	r.deciding = append(r.deciding, name)
	result := r.isTrue(r.section("Conditions")[name])
	r.deciding = r.deciding[:len(r.deciding)-1]
	return result
}

func (r *stackRun) isTrue(expression any) bool {
	isFalse := func(operand any) bool { return !r.isTrue(operand) }
	for function, arg := range asObject(expression) {
		operands, _ := arg.([]any)
		switch {
		case function == "Condition":
			return r.holds(fmt.Sprint(arg))
		case function == "Fn::Equals" && len(operands) == 2:
			return fmt.Sprint(r.eval(operands[0])) == fmt.Sprint(r.eval(operands[1]))
		case function == "Fn::Not" && len(operands) == 1:
			return isFalse(operands[0])
		case function == "Fn::And":
			return !slices.ContainsFunc(operands, isFalse)
		case function == "Fn::Or":
			return slices.ContainsFunc(operands, r.isTrue)
		}
	}
	r.fail("the condition %s is missing or malformed", r.deciding[len(r.deciding)-1])
	return false
}
