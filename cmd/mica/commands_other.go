//go:build !linux

package main

import (
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli/instance"
)

var thisMachine instance.Machine

func addLinuxCommands(root *cobra.Command) { addRefusals(root) }

func addSystemPath() {}
