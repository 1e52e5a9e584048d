// Package daemon connects Mica's subsystems into its long-running processes, and owns their data directory. Their settings are in
// cmd/mica/settings.
//
//   - server*.go run a server ([RunServer]), agent*.go run a host ([RunAgent]), and up.go runs both ([Up]).
//   - restore_*.go and lost_log.go change the data directory of a server that is not running.
//   - Each remaining file connects one feature to these processes.
//
// The package prints nothing except its log. Commands and their output are in cmd/mica/cli.
package daemon

// Version is the version that this process reports to other members and writes into backups. The main package sets it at startup.
var Version = "dev"
