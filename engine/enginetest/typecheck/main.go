//go:build long

// Command typecheck checks that packages and their tests would compile for another system. It compiles nothing, so it
// takes a small part of the time of go vet. Run it with `make vet-darwin`.
package main

import (
	"flag"
	"fmt"
	"os"

	"golang.org/x/tools/go/packages"
)

func main() {
	system := flag.String("os", "", "the value of GOOS")
	architecture := flag.String("arch", "", "the value of GOARCH")
	tags := flag.String("tags", "", "build tags, separated by commas")
	flag.Parse()

	loaded, err := packages.Load(&packages.Config{
		// With NeedDeps, the types of imports come from their source instead of from the compiler.
		Mode:       packages.NeedName | packages.NeedImports | packages.NeedDeps | packages.NeedTypes | packages.NeedSyntax,
		Env:        append(os.Environ(), "GOOS="+*system, "GOARCH="+*architecture),
		BuildFlags: []string{"-tags=" + *tags},
		Tests:      true,
	}, flag.Args()...)
	if err != nil {
		fmt.Fprintln(os.Stderr, "typecheck:", err)
		os.Exit(1)
	}
	problems := packages.PrintErrors(loaded)
	if problems > 0 {
		os.Exit(1)
	}
}
