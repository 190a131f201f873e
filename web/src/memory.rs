//! Grows the module's memory in large steps.

const HEADROOM_BYTES: usize = 16 << 20;

/// Makes sure that the allocator has a large free block.
///
/// Otherwise the allocator grows the memory by 64 KiB at a time. In V8, each growth is slow and often triggers a
/// garbage collection. The block takes no physical memory until it is written to.
pub(crate) fn reserve_headroom() {
    let mut block = Vec::<u8>::new();
    // Ignore a failure: near the memory limit, smaller allocations may still succeed.
    if block.try_reserve_exact(HEADROOM_BYTES).is_ok() {
        std::hint::black_box(&block);
    }
}
