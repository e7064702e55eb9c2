package registry

import (
	"slices"
	"strings"
)

// The schema of a function does not list Lambda's runtimes. These come from Lambda's API model, and from the dates in its guide
// under "Deprecated runtimes".
var (
	// retiredRuntimes have been blocked for new functions since 2024 or earlier. AWS keeps postponing the block for the runtimes
	// that it has deprecated since, so those count as current.
	retiredRuntimes = strings.Fields(`nodejs nodejs4.3 nodejs4.3-edge nodejs6.10 nodejs8.10 nodejs10.x nodejs12.x nodejs14.x
		python2.7 python3.6 python3.7 java8 go1.x provided ruby2.5 ruby2.7 dotnetcore1.0 dotnetcore2.0 dotnetcore2.1 dotnetcore3.1`)
	currentRuntimes = strings.Fields(`nodejs16.x nodejs18.x nodejs20.x nodejs22.x nodejs24.x nodejs26.x
		python3.8 python3.9 python3.10 python3.11 python3.12 python3.13 python3.14 python3.15
		java8.al2 java8.al2023 java11 java11.al2023 java17 java17.al2023 java21 java25 dotnet6 dotnet8 dotnet10
		ruby3.2 ruby3.3 ruby3.4 ruby4.0 provided.al2 provided.al2023`)
)

// Runtimes returns all runtimes of Lambda's API, including the retired ones that existing functions may keep.
func Runtimes() []string { return slices.Concat(currentRuntimes, retiredRuntimes) }

// IsRetiredRuntime reports whether Lambda refuses to create a function with a runtime.
func IsRetiredRuntime(name string) bool { return slices.Contains(retiredRuntimes, name) }
