//! Decides whether a request is sent again, like `withRetry` in client-go's `rest/with_retry.go`.

use super::reply::Reply;

/// client-go's default for `Request.MaxRetries`.
const MAX_RETRIES: u32 = 10;
/// The longest delay before a retry. client-go has no such limit, but here a user is waiting for the result.
const MAX_DELAY_S: u32 = 10;

/// The milliseconds to wait before a request that was retried `retries` times is sent again, or `None` if `reply` is
/// final.
pub(super) fn retry_delay_ms(reply: &Reply, retries: u32) -> Option<u32> {
    let Reply::Answer {
        status,
        retry_after_s,
        ..
    } = *reply
    else {
        return None;
    };
    let delay_s = match (status, retry_after_s) {
        (429 | 500.., Some(delay_s)) if retries < MAX_RETRIES => delay_s,
        // client-go retries only with `Retry-After`. Load balancers often omit that header, so retry once without it.
        (429 | 503, None) if retries == 0 => 1,
        _ => return None,
    };
    Some(delay_s.min(MAX_DELAY_S) * 1_000)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn throttling_and_server_errors_are_retried_after_the_stated_delay() {
        for (status, retry_after_s, retries, delay_ms) in [
            (429, Some(2), 0, Some(2_000)),
            (500, Some(0), 0, Some(0)),
            (504, Some(1), 9, Some(1_000)),
            (504, Some(1), 10, None),
            (429, Some(u32::MAX), 0, Some(10_000)),
            (503, None, 0, Some(1_000)),
            (503, None, 1, None),
            (500, None, 0, None),
            (403, Some(1), 0, None),
            (200, Some(1), 0, None),
        ] {
            let reply = Reply::Answer {
                status,
                retry_after_s,
                body: Vec::new(),
            };
            assert_eq!(retry_delay_ms(&reply, retries), delay_ms, "{reply:?} {retries}");
        }
    }
}
