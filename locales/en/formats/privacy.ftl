privacy_unreadable_input = A part of the input could not be read, so objects may be missing. Open the files again to see where.
privacy_placeholders = Values such as omitted-1 are placeholders for private values that were not saved. Put the real values back before you use this in a cluster.
privacy_hash_of_placeholders = The template of { $object } has placeholders such as omitted-1 instead of its private values, so the real template has another hash.
