// Package armed enables the crash points of a program that imports it, if that is built with the tag "crash". Otherwise it is empty.
// The tag changes no other package, so a crash build shares their compiled code with the ordinary one.
package armed
