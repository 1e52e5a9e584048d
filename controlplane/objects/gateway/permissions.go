package gateway

// Permissions returns the actions that requests for objects need, named as in policies. They are in no order, and repeat.
func Permissions() (names []string) {
	for _, op := range operations {
		names = append(names, "s3:"+op.permission)
		if op.ofVersion != "" {
			names = append(names, "s3:"+op.ofVersion)
		}
	}
	return names
}
