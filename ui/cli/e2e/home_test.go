package e2e

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"

	"reclaim/store"
)

// configFolder returns the default of [os.UserConfigDir] for a home folder.
func configFolder(home string) string {
	if runtime.GOOS == "darwin" {
		return filepath.Join(home, "Library", "Application Support")
	}
	return filepath.Join(home, ".config")
}

// copyMachineID gives a program with another home folder the same machine ID as this process. On a system without a
// machine ID, such as macOS or a container, Reclaim keeps a random ID in the user's config folder.
func copyMachineID(home string) error {
	const file = "reclaim/machine-id"
	store.MachineID() // This creates the file if the system needs it.
	config, err := os.UserConfigDir()
	if err != nil {
		return err
	}
	id, err := os.ReadFile(filepath.Join(config, file))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	target := filepath.Join(configFolder(home), file)
	if err := os.MkdirAll(filepath.Dir(target), 0o700); err != nil {
		return err
	}
	return os.WriteFile(target, id, 0o600)
}
