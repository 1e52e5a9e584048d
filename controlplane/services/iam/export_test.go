package iam

// CodeOf returns the code that a device with a seed shows at a step.
var CodeOf = codeOf
