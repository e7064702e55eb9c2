package template

import (
	"cmp"
	"slices"
)

// distributeIf rewrites Properties that consist of one Fn::If, so that each property has its own Fn::If.
// For example, !If [C, {A: 1}, {}] becomes {A: !If [C, 1, !Ref AWS::NoValue]}. Both branches are then checked, and
// searched for secrets, like any other value. Properties of any other shape stay as they are.
func (p *parser) distributeIf(props *node) {
	function, arg := props.asCall()
	if function != "Fn::If" || !arg.isListOf(3) {
		return
	}
	condition := arg.items[0]
	ifTrue := p.propertiesOfBranch(arg.items[1])
	ifFalse := p.propertiesOfBranch(arg.items[2])
	merged := props.with(opObject)
	for _, property := range slices.Concat(ifTrue.members(), ifFalse.members()) {
		merged.set(property.key, chooseProperty(condition, ifTrue.get(property.key), ifFalse.get(property.key)))
	}
	props.replaceWith(merged)
}

// propertiesOfBranch returns the map of properties that a branch of Fn::If stands for, or nil if the branch has none.
func (p *parser) propertiesOfBranch(branch *node) *node {
	p.distributeIf(branch)
	if called(branch, "Ref") == noValue || !p.isMap(branch, "Properties") {
		return nil
	}
	p.expand(branch)
	return branch
}

// chooseProperty returns the property that has one of two values, depending on a condition. One value may be nil.
func chooseProperty(condition, ifTrue, ifFalse *node) *node {
	first := cmp.Or(ifTrue, ifFalse)
	isSame := ifTrue != nil && ifFalse != nil && sameContent(ifTrue, ifFalse)
	if isSame || first.op == opUnread {
		return first
	}
	unset := first.with(opObject, first.member("Ref", noValue))
	choice := first.with(opList, condition, cmp.Or(ifTrue, unset), cmp.Or(ifFalse, unset))
	choice.tag = "!If"
	choice.keyLine = first.keyLine
	choice.keyCol = first.keyCol
	return choice
}
