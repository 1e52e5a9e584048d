// Package docs embeds the manual, which the web console shows.
package docs

import "embed"

// Manual has the pages for users and operators. The decision records and the pages for developers are left out.
//
//go:embed *.md concepts how-to reference pics
var Manual embed.FS
