package main

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
)

// report prints each template's result and the commonest failures, and returns how many did not pass.
func report(w io.Writer, results []*result) (broken int) {
	lived := 0
	typical := 0
	killed := 0
	asked := 0
	travelled := 0
	classes := map[string][]string{}
	for _, r := range results {
		name := filepath.Base(r.file)
		if isAssembly(r.file) { // most are called cdk.out
			name = filepath.Join(filepath.Base(filepath.Dir(r.file)), name)
		}
		head := fmt.Sprintf("%-40s %2d types %3d resources %3d updated %6s", name, r.types, r.resources, r.updated, r.took.Round(100*time.Millisecond))
		switch {
		case r.step == "":
			lived++
			fmt.Fprintf(w, "lived   %s  %s\n", head, cmp.Or(r.killed, "not killed"))
		case r.stopped:
			broken++
			fmt.Fprintf(w, "stopped %s  %s\n", head, r.step)
		default:
			broken++
			fmt.Fprintf(w, "BROKEN  %s  %s: %s\n", head, r.step, r.why)
			fmt.Fprintf(w, "%8sread %s\n", "", filepath.Join(r.dir, "log"))
			explain(w, r)
			class := r.step + ": " + alike(r.why)
			classes[class] = append(classes[class], name)
		}
		for _, object := range r.left {
			fmt.Fprintf(w, "%8sleft: %s\n", "", object)
		}
		for _, note := range r.notes {
			fmt.Fprintf(w, "%8s%s\n", "", note)
		}
		if r.step == "" && r.types >= 4 {
			typical++
		}
		if r.killed != "" {
			killed++
		}
		if r.travelled {
			travelled++
		}
		if len(r.asked) > 0 {
			asked++
			fmt.Fprintf(w, "%8sonly a person could decide about %s: the call was lost without a trace\n", "", strings.Join(r.asked, ", "))
		}
	}
	fmt.Fprintf(w, "\n%d of %d lived, %d of them with four types or more; %d were killed, %d of these asked a person; %d went to CloudFormation and back\n",
		lived, len(results), typical, killed, asked, travelled)
	reportClasses(w, classes)
	return broken
}

// reportClasses prints each class of failure with up to three of its templates, the commonest class first.
func reportClasses(w io.Writer, classes map[string][]string) {
	commonestFirst := func(a, b string) int {
		return cmp.Or(cmp.Compare(len(classes[b]), len(classes[a])), cmp.Compare(a, b))
	}
	for _, class := range slices.SortedFunc(maps.Keys(classes), commonestFirst) {
		names := classes[class]
		examples := names[:min(3, len(names))]
		fmt.Fprintf(w, "%4d  %s\n      %s\n", len(names), class, strings.Join(examples, ", "))
	}
}

// explain prints where a broken life's trace is, and how it ends.
func explain(w io.Writer, r *result) {
	trace := filepath.Join(r.dir, traceName)
	fmt.Fprintf(w, "%8sits calls are in %s\n", "", trace)
	for _, c := range lastRefusals(trace) {
		fmt.Fprintf(w, "%10s%s\n", "", c)
	}
}

var (
	position   = regexp.MustCompile(`^\S+: `) // a file's or a template's
	particular = regexp.MustCompile(`'[^']*'|\S*[0-9/]\S*`)
)

// alike removes the varying parts of a message, so that equal failures can be counted.
func alike(message string) string {
	line, _, _ := strings.Cut(position.ReplaceAllString(message, ""), "\n")
	return particular.ReplaceAllString(line[:min(len(line), 300)], "…")
}
