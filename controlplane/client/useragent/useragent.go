// Package useragent names Mica's own API clients. They get a few additions to EC2's responses that would disturb other
// clients. Any client can send these names, so they never grant a permission.
package useragent

import "strings"

// The User-Agent of Mica's own clients begins with one of these names.
const (
	Console = "mica-console"
	CLI     = "mica-cli"
)

// IsMica reports whether a User-Agent belongs to the web console or the mica command.
func IsMica(agent string) bool {
	return strings.HasPrefix(agent, Console) || strings.HasPrefix(agent, CLI)
}
