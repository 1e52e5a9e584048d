package daemon

import (
	"log/slog"

	"github.com/micacloud/mica/cmd/mica/settings"
)

// Validate checks the settings, and also reads the files that a server needs at startup.
func Validate(c *settings.Config) error {
	if err := c.Check(); err != nil {
		return err
	}
	if _, err := instanceTypes(c.TypesFile); err != nil {
		return err
	}
	_, err := openCertificates(c, slog.Default())
	return err
}
