package link

import (
	"strings"

	"github.com/micacloud/mica/internal/crypto/backupkey"
	"github.com/micacloud/mica/internal/crypto/pasted"
)

// recoveryMark begins the text of a recovery key, which otherwise looks like a backup key.
const recoveryMark = "RECOVERY-"

// RecoveryKeyText returns a recovery key as it is printed.
func RecoveryKeyText(key backupkey.Key) string { return recoveryMark + key.Text() }

// ParseRecoveryKey reads a recovery key, or derives it from the text of a backup key.
func ParseRecoveryKey(text string) (backupkey.Key, error) {
	text = strings.ToUpper(strings.TrimSpace(pasted.Text([]byte(text))))
	rest, isRecoveryKey := strings.CutPrefix(text, recoveryMark)
	key, err := backupkey.Parse(rest)
	if err != nil || isRecoveryKey {
		return key, err
	}
	return key.RecoveryKey(), nil
}
