schemaVersion: "1.0"
description: Opens a shell as ssm-user.
sessionType: Standard_Stream
