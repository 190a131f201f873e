## The garbage collector

deletion_queue_reason =
    { $reason ->
        [ownerRemoved] Its owner is gone
        [ownerWaits] Its owner waits
        [waits] It starts to wait
        [orphans] Policy: orphan
        [unblocked] It is unblocked
        [dependentRemoved] A dependent is gone
        [virtual] It may not exist
        [mismatch] A reference differs
        [reidentified] Its identity changed
        [unknownKind] A kind is unknown
        [gone] It was not found
        [failed] An attempt failed
       *[other] It has changed
    }
