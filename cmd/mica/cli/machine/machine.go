// Package machine has the commands that move whole machines into and out of Mica.
package machine

import "github.com/spf13/cobra"

// Commands returns the top-level commands.
func Commands() []*cobra.Command {
	return []*cobra.Command{importCommand(), exportCommand()}
}
