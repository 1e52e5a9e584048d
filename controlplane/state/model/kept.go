package model

// TagKeptAt is on a volume that a rollback to the kept disks has detached. Its value is the time of that rollback.
const TagKeptAt = "mica:kept-at"

// TagKeptUnused is on a kept root volume that its instance had not booted yet. The volume has no writes that its copy
// lacks, but it may still have the TPM of another instance.
const TagKeptUnused = "mica:kept-unused"
