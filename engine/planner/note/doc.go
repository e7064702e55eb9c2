// Package note has the passes that describe a plan: its inputs, its outputs and its warnings. For example, Reboots says
// that an edit takes effect only after a reboot. None of them changes what an item does, waits for or needs.
//
// planner/passes.go says in which order they run, which is the order of a plan's notes.
package note
